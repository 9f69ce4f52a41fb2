"""Its headers are for browsers alone."""


class CORSMiddleware:
    pass
