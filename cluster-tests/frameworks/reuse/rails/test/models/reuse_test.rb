# Twenty tests use the same ids, and each leaves copies and unflushed counts behind.
require "test_helper"

class ReuseTest < ActiveSupport::TestCase
  include WithCache

  20.times do |number|
    test "reuse #{number}" do
      article = Article.create!(id: 1 + number % 2, title: "Hello", views: 100 * number)
      absent = Article.new(id: 2 - number % 2)
      present = [article, articles(:popular)]
      present.each(&:count_view)
      assert_equal [100 * number + 1, 41], present.map(&:current_views)
      assert_equal 0, absent.current_views
      wait_for_flush
      assert_equal [100 * number + 1, 41], Article.order(:id).pluck(:views)
      [*present, absent].each(&:count_view)
    end
  end
end

class RolledBackTest < ActiveSupport::TestCase
  test "a save of all columns keeps the count" do
    stale = articles(:popular)
    stale.count_view
    stale.views_will_change! # as without partial updates
    stale.update!(title: "Goodbye")
    assert_equal 41, stale.reload.views
  end

  test "counts in SQL" do
    articles(:popular).count_view
    assert_equal 41, articles(:popular).current_views
  end
end
