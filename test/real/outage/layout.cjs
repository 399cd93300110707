// The processes of a bookshop, with their ports on the loopback, below those that the kernel gives to clients.
exports.PORTS = { postgresql: 17200, accounts: 17201, tips: 17202, site: 17203, collector: 17210 }

exports.WORKERS = 4
