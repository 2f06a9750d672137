<?php
// The Laravel application: see ../README.md. Its .env and app/ come from the manual.
require 'Illuminate/autoload.php';
require 'common.php';
require 'app/carts.php';
require 'app/limits.php';

use Illuminate\Contracts\Debug\ExceptionHandler;
use Illuminate\Foundation\{Application, Bootstrap, Exceptions, Http};
use Illuminate\Support\Facades\{Cache, Facade, RateLimiter, Route};

$app = new Application(__DIR__);
(new Bootstrap\LoadEnvironmentVariables())->bootstrap($app);
// Debian has no skeleton of an application. These settings have the meaning of the skeleton's config/.
$server = ['host' => env('REDIS_HOST'), 'port' => env('REDIS_PORT')];
$app->instance('config', new Illuminate\Config\Repository([
    'database' => ['redis' => [
        'client' => 'phpredis',
        'options' => ['prefix' => env('REDIS_PREFIX', 'laravel_database_')],
        'default' => $server + ['database' => 0],
        'cache' => $server + ['database' => 1],
    ]],
    'cache' => [
        'default' => env('CACHE_DRIVER'),
        'prefix' => 'laravel_cache',
        'stores' => [
            'redis' => ['driver' => 'redis', 'connection' => 'cache', 'lock_connection' => 'default'],
        ],
    ],
    'session' => [
        'driver' => env('SESSION_DRIVER'), 'lifetime' => 120, 'expire_on_close' => false,
        'lottery' => [2, 100], 'cookie' => 'laravel_session', 'path' => '/', 'domain' => null,
    ],
]));
Facade::setFacadeApplication($app);
$app->register(Illuminate\Redis\RedisServiceProvider::class);
$app->register(Illuminate\Cache\CacheServiceProvider::class);
$app->register(Illuminate\Session\SessionServiceProvider::class);
$app->instance(ExceptionHandler::class, new class ($app) extends Exceptions\Handler {
    public function report(Throwable $error)
    {
    }

    public function render($request, Throwable $error)
    {
        $status = $this->isHttpException($error) ? $error->getStatusCode() : 500;
        return new Illuminate\Http\Response($error, $status);
    }
});
defineLimits();
$key = $_SERVER['HTTP_X_API_KEY'];

Route::get('calls', function () {
    Cache::put('one', ["\0\xff"], 1000);
    expect(["\0\xff"], Cache::get('one'));
    expect([true, false], [Cache::add('new', 1, 1000), Cache::add('new', 2, 1000)]);
    expect([6, 5], [Cache::increment('new', 5), Cache::decrement('new')]);
    expect(['a', 'a'], [Cache::remember('lazy', 1000, fn () => 'a'), Cache::pull('lazy')]);
    expect([true, false], [Cache::forget('one'), Cache::has('one')]);
    expect(true, Cache::putMany(many(), 1000));
    expect(many() + ['lazy' => null], Cache::many([...array_keys(many()), 'lazy']));
    expect(true, Cache::deleteMultiple(['many.1', 'many.2']));
    expect(['many.2' => null, 'many.3' => [3]], Cache::many(['many.2', 'many.3']));
    $lock = Cache::lock('lock', 1000);
    expect(true, $lock->get());
    expect(true, Cache::flush());
    expect(['new' => null, 'many.3' => null], Cache::many(['new', 'many.3']));
    expect(false, Cache::lock('lock', 1000)->get()); // locks are in database 0
    expect(true, $lock->release());
    return 'ok';
});
Route::get('session', fn () => session()->increment('visits'))
    ->middleware(Illuminate\Session\Middleware\StartSession::class);
Route::get('count', fn () => Cache::increment("count:$key"));
Route::get('limit', fn () => RateLimiter::hit("limit:$key", 86400));
Route::get('cart', fn () => addToCart($key, 'Ann', 'apple'));
Route::get('api', fn () => 'ok')->middleware('throttle:api');

$kernel = new class ($app, $app['router']) extends Http\Kernel {
    protected $bootstrappers = [Bootstrap\BootProviders::class];
    protected $routeMiddleware = ['throttle' => Illuminate\Routing\Middleware\ThrottleRequests::class];
};
$kernel->handle(Illuminate\Http\Request::capture())->send();
