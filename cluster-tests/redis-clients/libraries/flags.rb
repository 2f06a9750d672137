# A worker for collection_libraries.py. Arguments: the library, the address.
require "redis"
require "rollout"

rollout = Rollout.new(Redis.new(url: "redis://#{ARGV[1]}", timeout: 60), logging: { history_length: 5 })
library = {
  "set" => ->(users) { rollout.set_users(:chat, users) && nil },
  "active" => ->(users) { users.select { |user| rollout.active?(:chat, user) } },
  "history" => -> { rollout.logging.events(:chat).map { |event| event.data[:after][:users] } },
}
$stdout.sync = true
$stdin.each_line do |line|
  command, *words = JSON.parse(line)
  puts JSON.generate(library.fetch(command).call(*words))
end
