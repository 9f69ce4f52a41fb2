from django import Field, Lacking


class Model:
    objects = Lacking()


class Models:
    """Fields of models are named, and not kept."""

    Model = Model

    def __getattr__(self, name):
        return Field


models = Models()
connection = Lacking()
