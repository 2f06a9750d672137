<?php
// A worker for collection_libraries.py. Arguments: the library, the address.
require 'Illuminate/Cache/autoload.php';
require 'Symfony/Component/Cache/autoload.php';
require 'Symfony/Component/Lock/autoload.php';

use Illuminate\Cache\{RedisStore, Repository};
use Illuminate\Redis\RedisManager;
use Symfony\Component\Cache\Adapter\RedisTagAwareAdapter;
use Symfony\Component\Lock\{LockFactory, Store\StoreFactory};

const HOUR_S = 3600; // nothing expires during the test

// Symfony's cache only logs its errors. This logger ends the worker instead.
class FailingLogger extends Psr\Log\AbstractLogger
{
    public function log($level, $message, array $context = []): void
    {
        throw new Exception($message, 0, $context['exception'] ?? null);
    }
}

function laravelTags(string $address): array
{
    $redis = new RedisManager(null, 'phpredis', ['default' => parse_url($address) + ['database' => 1]]);
    $cache = new Repository(new RedisStore($redis));
    return [
        'put' => fn ($tag, $key, $value) => $cache->tags($tag)->put($key, $value, HOUR_S),
        'get' => fn ($tag, $key) => $cache->tags($tag)->get($key),
        'invalidate' => fn ($tag) => $cache->tags($tag)->flush(),
    ];
}

function symfonyTags(string $address): array
{
    $cache = new RedisTagAwareAdapter(RedisTagAwareAdapter::createConnection("redis://$address/1"), 'app');
    $cache->setLogger(new FailingLogger());
    return [
        'put' => fn ($tag, $key, $value) => $cache->save($cache->getItem($key)->set($value)->tag($tag)),
        'get' => fn ($tag, $key) => $cache->getItem($key)->get(),
        'invalidate' => fn ($tag) => $cache->invalidateTags([$tag]),
    ];
}

function symfonyLock(string $address): array
{
    $factory = new LockFactory(StoreFactory::createStore("redis://$address"));
    $locks = new ArrayObject();
    $lock = fn ($key) => $locks[$key] ??= $factory->createLock($key, HOUR_S, autoRelease: false);
    return [
        'acquire' => fn ($key) => $lock($key)->acquire(),
        'share' => fn ($key) => $lock($key)->acquireRead(),
        'release' => fn ($key) => $lock($key)->release(),
    ];
}

$library = match ($argv[1]) {
    'laravel-tags' => laravelTags($argv[2]),
    'symfony-tags' => symfonyTags($argv[2]),
    'symfony-lock' => symfonyLock($argv[2]),
};
while ($line = fgets(STDIN)) {
    $words = json_decode($line);
    echo json_encode($library[array_shift($words)](...$words)), "\n";
}
