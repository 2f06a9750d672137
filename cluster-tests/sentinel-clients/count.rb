# Count with the class of the guide to Rails: see README.md.
require "rails"
require "redis"
require_relative "wbcache"

_, pause_ms, *pages = ARGV
Thread.abort_on_exception = $stdout.sync = true
pages.map do |page|
  Thread.new do
    loop do
      # The test also freezes this process, for as long as a busy machine needs.
      late = { deadline: Process.clock_gettime(Process::CLOCK_MONOTONIC) + 50 }
      views = Wbcache.client.once("HINCRBY", page, "views", 1, **(ENV["WBCACHE_TEST_TIMED"] ? {} : late))
      $stdout.write("#{page} #{views}\n")
      sleep pause_ms.to_i / 1000.0
    end
  end
end.each(&:join)
