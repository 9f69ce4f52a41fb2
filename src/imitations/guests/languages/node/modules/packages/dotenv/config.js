/* Reads the variables as soon as it is loaded. */
require('dotenv').config({ path: process.env.DOTENV_CONFIG_PATH });
