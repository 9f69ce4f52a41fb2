from django import Application


def get_wsgi_application():
    return Application()
