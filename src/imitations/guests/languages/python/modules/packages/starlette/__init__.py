"""The parts of Starlette that FastAPI passes on."""
