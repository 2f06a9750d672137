<?php
// The Symfony application: see ../README.md. Its config/packages/ comes from the manual.
require 'Psr/SimpleCache/autoload.php';
require 'Symfony/Bundle/FrameworkBundle/autoload.php';
require 'Symfony/Component/Yaml/autoload.php';
require 'common.php';

use Symfony\Bundle\FrameworkBundle\{FrameworkBundle, Kernel\MicroKernelTrait};
use Symfony\Component\Cache\Psr16Cache;
use Symfony\Component\DependencyInjection\Loader\Configurator\ContainerConfigurator;
use Symfony\Component\HttpFoundation\{Request, Response};
use Symfony\Component\HttpKernel\Kernel;
use Symfony\Component\Routing\Loader\Configurator\RoutingConfigurator;

// The cache only logs its errors. This logger turns them into a failed request.
class FailingLogger extends Psr\Log\AbstractLogger
{
    public function log($level, $message, array $context = []): void
    {
        if ($level !== 'info') {
            throw new Exception($message, 0, $context['exception'] ?? null);
        }
    }
}

class Shop extends Kernel
{
    use MicroKernelTrait;

    public function registerBundles(): iterable
    {
        return [new FrameworkBundle()];
    }

    protected function configureContainer(ContainerConfigurator $container): void
    {
        $container->import('config/packages/*.yaml');
        $container->extension('framework', ['secret' => 'test', 'php_errors' => ['throw' => true]]);
    }

    protected function configureRoutes(RoutingConfigurator $routes): void
    {
        $routes->add('all', '/{name}')->controller('kernel::answer');
    }

    public function answer(Request $request, string $name): Response
    {
        $pool = $this->container->get('cache.app');
        $pool->setLogger(new FailingLogger());
        return new Response($this->$name($request, $pool));
    }

    private function calls(Request $request, $pool): string
    {
        expect(['a', 'a'], [$pool->get('lazy', fn () => 'a'), $pool->get('lazy', fn () => 'b')]);
        $cache = new Psr16Cache($pool);
        expect([true, ["\0\xff"]], [$cache->set('one', ["\0\xff"], 1000), $cache->get('one')]);
        expect([true, false], [$cache->delete('one'), $cache->has('one')]);
        expect(true, $cache->setMultiple(many(), 1000));
        expect(many() + ['one' => null], [...$cache->getMultiple([...array_keys(many()), 'one'])]);
        expect(true, $cache->deleteMultiple(['many.1', 'many.2']));
        expect([false, true], [$cache->has('many.2'), $cache->has('many.3')]);
        expect(true, $cache->clear());
        expect([false, false], [$cache->has('lazy'), $cache->has('many.3')]);
        return 'ok';
    }

    private function session(Request $request, $pool): string
    {
        $session = $request->getSession();
        $session->set('visits', $session->get('visits', 0) + 1);
        return $session->get('visits');
    }

    private function count(Request $request, $pool): string
    {
        $item = $pool->getItem('count.' . $request->headers->get('X-Api-Key'));
        expect(true, $pool->save($item->set($item->get() + 1)));
        return $item->get();
    }
}

try {
    $response = (new Shop('prod', false))->handle(Request::createFromGlobals(), Kernel::MAIN_REQUEST, false);
} catch (Throwable $error) {
    $response = new Response($error, 500);
}
$response->send();
