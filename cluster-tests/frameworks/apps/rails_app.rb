# The Rails application: see ../README.md. Argument: the port. Its config/ and app/ come from the manual.
ENV["RAILS_ENV"] = "production"
require "rails"
require "action_controller/railtie"
require "rack/attack"
require "redis-actionpack"

class Shop < Rails::Application
  config.load_defaults 6.1
  config.root = __dir__
  config.eager_load = false
  config.secret_key_base = "test"
  config.logger = Logger.new($stderr, level: :warn)
end
Shop.initialize!

# The cache only logs its errors. The controller turns them into a failed request.
CACHE_ERRORS = StringIO.new
ActiveSupport::Cache::Store.logger = Logger.new(CACHE_ERRORS, level: :error)

Rack::Attack.throttle("test", limit: 1_000_000, period: 100.years) do |request|
  request.get_header("HTTP_X_API_KEY") if request.path == "/limit"
end

class ShopController < ActionController::Base
  def answer
    CACHE_ERRORS.string = +""
    result = send("answer_#{params[:name]}", request.headers["X-Api-Key"])
    raise CACHE_ERRORS.string unless CACHE_ERRORS.string.empty?
    render plain: result.to_s
  end

  private

  def expect(wanted, got)
    raise "wanted #{wanted.inspect}, got #{got.inspect} #{CACHE_ERRORS.string}" unless got == wanted
  end

  def answer_calls(_key)
    cache = Rails.cache
    many = (1..50).to_h { |n| ["many:#{n}", [n]] }
    cache.write("one", { bytes: (0..255).to_a.pack("C*") }, expires_in: 1.hour)
    expect (0..255).to_a, cache.read("one")[:bytes].bytes
    expect [true, false], [1, 2].map { |n| cache.write("new", n, unless_exist: true) }
    expect %w[a a], %w[a b].map { |value| cache.fetch("lazy") { value } }
    expect [5, 4], [cache.increment("number", 5, expires_in: 1.hour), cache.decrement("number")]
    cache.delete("one")
    expect false, cache.exist?("one")
    cache.write_multi(many)
    expect many, cache.read_multi(*many.keys, "absent")
    expect({ "many:1" => [1], "late" => 0 }, cache.fetch_multi("many:1", "late") { 0 })
    expect 2, cache.delete_multi(["many:1", "many:2", "absent"])
    cache.delete_matched("many:??")
    expect many.slice(*many.keys[2..8]), cache.read_multi(*many.keys)
    cache.write("inside", 1, namespace: "part")
    cache.clear(namespace: "part")
    expect [nil, 1], [cache.read("inside", namespace: "part"), cache.read("new")]
    cache.clear
    expect({}, cache.read_multi("new", *many.keys))
    "ok"
  end

  def answer_session(_key) = session[:visits] = session[:visits].to_i + 1
  def answer_count(key) = Rails.cache.increment("count:#{key}")
  def answer_limit(_key) = request.env["rack.attack.throttle_data"]["test"][:count]
  def answer_cart(key) = Cart.add(key, "Ann", "apple")
  def answer_api(_key) = "ok"
end

Shop.routes.draw { get ":name", to: "shop#answer" }
Rack::Handler.get("webrick").run(Rails.application, Host: "127.0.0.1", Port: ARGV[0], AccessLog: [])
