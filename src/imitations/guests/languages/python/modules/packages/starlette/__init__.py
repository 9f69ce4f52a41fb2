"""The parts of Starlette that FastAPI re-exports."""
