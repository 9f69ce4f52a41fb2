module.exports = require('bcryptjs');
