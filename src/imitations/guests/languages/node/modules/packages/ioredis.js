module.exports = require('redis');
