"""FastAPI's CORS middleware. It does nothing, as its headers matter only to browsers."""


class CORSMiddleware:
    pass
