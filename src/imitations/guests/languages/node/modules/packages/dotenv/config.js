/* Loads the variables of `.env` as soon as this module is required. */
require('dotenv').config({ path: process.env.DOTENV_CONFIG_PATH });
