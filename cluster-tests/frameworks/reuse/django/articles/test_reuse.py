"""Twenty tests use the same ids, and each leaves copies and unflushed counts behind."""

from django.test import TestCase

from articles.models import Article
from blog.cache_case import CacheTestCase


class ReuseTest(CacheTestCase):
    def check(self, number):
        article = Article.objects.create(pk=1 + number % 2, title="Hello", views=100 * number)
        absent = Article(pk=2 - number % 2)
        article.count_view()
        self.assertEqual(article.current_views(), 100 * number + 1)
        self.assertEqual(absent.current_views(), 0)
        self.wait_for_flush()
        self.assertEqual(Article.objects.get().views, 100 * number + 1)
        article.count_view()
        absent.count_view()


for number in range(20):
    setattr(ReuseTest, f"test_{number}", lambda self, number=number: self.check(number))


class RolledBackTest(TestCase):
    def test_counts_in_sql(self):
        article = Article.objects.create(pk=1, title="Hello")
        article.count_view()
        self.assertEqual(article.current_views(), 1)
