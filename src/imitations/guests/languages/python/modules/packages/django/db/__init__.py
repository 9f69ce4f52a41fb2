from django import Field, Lacking


class Model:
    objects = Lacking()


class Models:
    """Imitates `django.db.models`. Models can declare fields, but nothing is stored."""

    Model = Model

    def __getattr__(self, name):
        return Field


models = Models()
connection = Lacking()
