import sys


def path(route, view, kwargs=None, name=None):
    return route, view


re_path = path


def include(module, namespace=None):
    if isinstance(module, str):
        __import__(module)
        module = sys.modules[module]
    return getattr(module, "urlpatterns", module)
