from django import Lacking


class ModelAdmin:
    pass


class Site(Lacking):
    urls = []

    def register(self, *models, **options):
        pass


site = Site()
