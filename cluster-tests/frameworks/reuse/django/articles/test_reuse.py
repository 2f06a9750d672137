"""Twenty tests use the same ids, and each leaves copies and unflushed counts behind."""

from django.test import TestCase
from wbcache.django.testing import CacheTestCase

from articles.models import Article


class ReuseTest(CacheTestCase):
    def check(self, number):
        article = Article.objects.create(pk=1 + number % 2, title="Hello", views=100 * number)
        absent = Article.objects.create(pk=2 - number % 2, title="Deleted")
        Article.objects.filter(pk=absent.pk).delete()
        article.add(views=1)
        self.assertEqual([a.fresh_counts["views"] for a in (article, absent)], [100 * number + 1, 0])
        self.wbdev.flush()
        self.assertEqual(Article.objects.get().views, 100 * number + 1)
        article.add(views=1)
        absent.add(views=1)


for number in range(20):
    setattr(ReuseTest, f"test_{number}", lambda self, number=number: self.check(number))


class RolledBackTest(TestCase):
    def test_counts_in_sql(self):
        article = Article.objects.create(pk=1, title="Hello")
        article.add(views=1)
        self.assertEqual(article.fresh_counts["views"], 1)
