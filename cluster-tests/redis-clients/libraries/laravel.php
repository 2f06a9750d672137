<?php
// A worker for libraries.py. Arguments: the library, the addresses.
require 'Illuminate/Cache/autoload.php';

use Illuminate\Cache\{RedisStore, Repository};
use Illuminate\Redis\RedisManager;

$nodes = array_map('parse_url', explode(',', $argv[2]));
$owner = (string) getmypid();

while ($line = fgets(STDIN)) {
    [$command, $key] = explode(' ', trim($line));
    try {
        // New for each request, as in a web server. An old one may crash: see docs/concepts/cluster-port.md.
        $redis = new RedisManager(null, 'phpredis', ['clusters' => ['default' => $nodes]]);
        $cache = new Repository(new RedisStore($redis));
        $yes = match ($command) {
            'hit' => $cache->add($key, $owner, 3600),
            'acquire' => $cache->lock($key, 3600, $owner)->get(),
            'release' => $cache->restoreLock($key, $owner)->release(),
        };
        echo $yes ? "yes\n" : "no\n";
    } catch (Exception $error) {
        echo 'error ', json_encode($error->getMessage()), "\n";
    }
}
