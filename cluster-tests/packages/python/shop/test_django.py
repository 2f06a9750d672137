import copy
import io
import pickle
import uuid
from decimal import Decimal
from unittest import mock

from django.conf import settings
from django.core import serializers
from django.core.management import call_command
from django.db import IntegrityError, connection, models, transaction
from django.db.models import F
from django.db.models.signals import post_save
from django.test import TestCase, override_settings
from django.test.utils import isolate_apps
from django.utils.functional import SimpleLazyObject

import wbcache
from shop.models import Article, Draft, Link, Review
from wbcache.django import Counters, cache, prefetch_counts
from wbcache.django.testing import CacheTestCase


def views(article):
    return Article.objects.get(pk=article.pk).views


class SaveTest(TestCase):
    """The article is stale: it was loaded with 3 views, and its row has 20."""

    databases = {"default", "other"}

    def setUp(self):
        self.created = Article.objects.create(title="Hello", views=3)
        self.article = Article.objects.get()
        Article.objects.update(views=20)

    def test_a_stale_object_keeps_the_count(self):
        self.article.full_clean()
        self.article.pk = str(self.article.pk)
        copies = copy.copy(self.article), pickle.loads(pickle.dumps(self.article))
        for stale in self.created, self.article, *copies:
            stale.title += "!"
            stale.save()
            self.assertEqual(Article.objects.values_list("title", "views").get(), (stale.title, 20))

    def test_deferred_refreshed_and_bulk_created_objects_keep_the_count(self):
        partial, deferred = Article.objects.only("views").get(), Article.objects.defer("views").get()
        self.assertEqual(deferred.views, 20)
        self.article.refresh_from_db()
        named, link = Article(pk=self.article.pk), Link()
        named.refresh_from_db()
        link.clicks = 3
        Link.objects.bulk_create([link])
        Article.objects.update(views=30)
        Link.objects.update(clicks=30)
        for stale in partial, deferred, self.article, named, link:
            stale.save()
        self.assertEqual((views(self.article), Link.objects.get().clicks), (30, 30))

    def test_an_expression_is_written_once(self):
        self.article.views = F("views") + 1
        self.article.save()
        self.assertEqual(views(self.article), 21)
        self.article.add(views=1)
        self.article.save()
        self.assertEqual(views(self.article), 22)

    def test_an_assigned_count_is_written_once(self):
        self.article.views = 0
        self.article.save(update_fields=["title"])
        self.article.refresh_from_db(fields=["title"])
        self.article.save()
        self.assertEqual(views(self.article), 0)
        self.article.add(views=1)
        self.article.save()
        self.assertEqual(views(self.article), 1)

    def test_an_assigned_count_is_written_again_after_a_rollback(self):
        self.article.views = 0
        with transaction.atomic():
            self.article.save()
            transaction.set_rollback(True)
        self.article.save()
        self.assertEqual(views(self.article), 0)

    def test_each_assignment_is_written(self):
        for count in 3, 4, 3:
            self.article.views = count
            self.article.full_clean(exclude=["title"])
            self.article.save()
            self.assertEqual(views(self.article), count)

    def test_an_assignment_in_post_save_is_written_by_the_next_save(self):
        def assign(instance, **_):
            instance.views = 42

        post_save.connect(assign, Article)
        self.addCleanup(post_save.disconnect, assign, Article)
        self.article.save()
        self.article.save()
        self.assertEqual(views(self.article), 42)

    def test_an_ignored_insert_and_a_respelled_id_keep_the_count(self):
        link = Link(id=Link.objects.create(clicks=9).id.hex)
        Link.objects.bulk_create([link], ignore_conflicts=True)
        link.id = uuid.UUID(link.id)
        link.save()
        self.assertEqual(Link.objects.get().clicks, 9)

    def test_a_named_counter_is_written_only_if_assigned(self):
        self.article.save(update_fields=["title", "views", "cost"])  # as django-mptt does
        self.assertEqual(views(self.article), 20)
        self.article.views = 3
        self.article.save(update_fields=iter(["views"]))
        self.assertEqual(views(self.article), 3)

    def test_copies_and_fixtures_get_the_count(self):
        [fixture] = serializers.deserialize("json", serializers.serialize("json", [self.article]))
        fixture.save()
        self.assertEqual(views(self.article), 3)
        self.article.pk = None
        self.article.save()
        self.assertEqual([article.views for article in Article.objects.all()], [3, 3])

    def test_a_copy_onto_another_row_gets_the_count(self):
        other = Article.objects.using("other").create(pk=self.article.pk)
        copy.copy(self.article).save(using="other")
        self.assertEqual(other.fresh_counts["views"], 3)
        self.article.pk = Article.objects.create().pk
        self.article.save()
        self.assertEqual(views(self.article), 3)
        self.article.add(views=1)
        self.article.save()
        self.assertEqual(views(self.article), 4)

    @isolate_apps("shop")
    def test_the_check_refuses_models_that_could_lose_counts(self):
        def model(base, name, proxy=False, **members):
            meta = type("Meta", (), {"app_label": "shop", "proxy": proxy})
            return type(name, base, {"__module__": __name__, "Meta": meta, **members})

        plain = model((models.Model,), "Plain", n=models.IntegerField())
        good = model((Counters,), "Good", n=models.IntegerField(), counters=["n"])
        cases = {
            model((good,), "Heir", m=models.IntegerField()): None,
            model((Counters, plain), "OnlyHeir", m=models.IntegerField(), counters=["m"]): None,
            model((good,), "Replaces", m=models.IntegerField(), counters=["m"]): "would undo",
            model((good,), "Extends", m=models.IntegerField(), counters=["n", "m"]): "would undo",
            model((good,), "Empties", proxy=True, counters=[]): "numeric fields",
            model((Counters, plain), "Wraps", proxy=True, counters=["n"]): "would undo",
            model((Counters,), "Typo", n=models.IntegerField(), counters=["m"]): "numeric fields",
            model((Counters,), "Slug", n=models.IntegerField(), counters=["n"], key_pattern="<n>"): "primary",
        }
        for case, words in cases.items():
            errors = [error.msg for error in case.check() if error.id == "wbcache.E001"]
            self.assertEqual([words in error for error in errors], [True] if words else [], case)

    def test_the_model_and_its_table_are_unchanged(self):
        self.assertEqual(Article._meta.ordering, ["title"])
        self.assertEqual(Article._meta.get_field("views").deconstruct()[1],
                         "django.db.models.PositiveIntegerField")
        with self.assertRaises(IntegrityError):
            Article.objects.update(views=-1)

    def test_an_ordinary_test_counts_in_sql_although_a_cache_is_configured(self):
        self.assertFalse(cache().is_configured)
        self.article.add(views=1, cost=0.25)
        self.assertEqual(self.article.fresh_counts, {"views": 21, "cost": Decimal("0.25")})
        self.article.add(views=1)
        self.assertEqual(self.article.fresh_counts["views"], 22)

    def test_a_view_ends_although_the_only_node_is_frozen(self):
        as_in_production = mock.patch("django.test.utils._TestState", object())
        with override_settings(WBCACHE_OPTIONS={"timeout": 0.2}), as_in_production:
            with self.assertLogs("wbcache") as logs, self.captureOnCommitCallbacks(execute=True):
                self.article.add(views=1)
            self.assertEqual(self.article.fresh_counts["views"], 21)
        self.assertIn(settings.WBCACHE_URL.removeprefix("redis://"), logs.output[0])

    def test_mistakes_are_refused(self):
        for wrong in {}, {"title": 1}, {"views": None}:
            self.assertRaisesRegex(TypeError, "views, cost", self.article.add, **wrong)
        self.assertRaisesRegex(TypeError, "no fraction", self.article.add, views=1.5)
        self.assertRaisesRegex(ValueError, "save this object", Link().add, clicks=1)

    def test_the_command_prints_one_call_for_each_table(self):
        call_command("wbcache_maps", stdout=(output := io.StringIO()))
        self.assertEqual([line for line in output.getvalue().splitlines() if line.startswith("SELECT")], [
            """SELECT wb.map('shop.article:<id>', '"shop_article"', adds => ARRAY['views', 'Cost''s'],""",
            """SELECT wb.map('link:<id>', '"Short Link"', adds => ARRAY['clicks'],"""])
        self.assertEqual(output.getvalue().count("creates => false, deletes => false"), 2)
        self.assertNotIn("max_age", output.getvalue())

    def test_a_model_can_choose_a_maximum_age(self):
        with mock.patch.object(Link, "counters_max_age", 2.5):
            call_command("wbcache_maps", stdout=(output := io.StringIO()))
        self.assertEqual(output.getvalue().count("max_age"), 1)
        self.assertIn("ARRAY['clicks'],\n    max_age => 2.5, creates => false", output.getvalue())


class CacheTest(CacheTestCase):
    databases = {"default", "other"}

    def test_adds_and_fresh_counts_need_no_sql(self):
        articles = [Article.objects.create(), Draft.objects.create()]
        with self.assertNumQueries(0):
            for number, article in enumerate(articles):
                article.add(views=number + 1, cost=Decimal("0.25"))
            prefetch_counts(SimpleLazyObject(lambda article=article: article) for article in articles)
        self.assertEqual([article.fresh_counts for article in articles],
                         [{"views": views, "cost": Decimal("0.25")} for views in (1, 2)])
        self.wbdev.flush()
        self.assertEqual([views(article) for article in articles], [1, 2])

    def test_a_write_after_a_fresh_read_does_not_count_again(self):
        article = Article.objects.create()
        article.add(views=3)
        self.assertEqual((article.fresh_counts["views"], article.views), (3, 0))
        article.save(update_fields=["title", "views"])
        self.wbdev.flush()
        self.assertEqual(views(article), 3)

    def test_a_committed_assignment_is_not_written_again(self):
        article = Article.objects.create()
        with transaction.atomic():
            article.views = F("views") + 1
            article.save()
            article.refresh_from_db()
            article.add(views=5)
            self.assertEqual(article.fresh_counts["views"], 0)
        self.wbdev.flush()
        article.save()
        self.assertEqual((views(article), article.fresh_counts["views"]), (6, 6))

    def test_add_needs_no_connection_to_postgresql(self):
        article = Article.objects.create()
        connection.close()
        article.add(views=1)
        self.assertIsNone(connection.connection)

    def test_an_error_after_the_commit_skips_no_other_add(self):
        lenient = wbcache.Cache(self.wbdev.url)
        with (override_settings(WBCACHE_OF_TEST=lenient), self.assertLogs("django.db.backends.base", "ERROR"),
              mock.patch.object(lenient, "add", side_effect=wbcache.InDoubt) as add, transaction.atomic()):
            Article.objects.create().add(views=1)
            Article.objects.create().add(views=1)
        self.assertEqual(add.call_count, 2)

    def test_a_null_counter_is_refreshed(self):
        article = Article.objects.create(cost=1)
        Article.objects.update(cost=None)
        self.assertIsNone(article.fresh_counts["cost"])

    def test_a_child_and_a_uuid_find_their_rows(self):
        review, link = Review.objects.create(), Link.objects.create(id=uuid.uuid4().hex.upper())
        review.add(views=1)
        link.add(clicks=2)
        self.wbdev.flush()
        review.save()
        link.save()
        self.assertEqual((views(review), Link.objects.get().clicks), (1, 2))

    def test_only_a_commit_counts(self):
        with transaction.atomic():
            article = Article.objects.create(views=5)
            article.add(views=1)
            self.assertEqual(article.fresh_counts["views"], 5)
            with transaction.atomic():
                article.add(views=10)
                transaction.set_rollback(True)
        self.wbdev.flush()
        self.assertEqual(views(article), 6)

    def test_a_row_of_another_database_is_counted_there(self):
        here, there = (Article.objects.using(name).create(pk=1) for name in ("default", "other"))
        there.add(views=1)
        self.assertEqual([row.fresh_counts["views"] for row in prefetch_counts([here, there])], [0, 1])

    def test_a_long_list_is_refreshed(self):
        Link.objects.bulk_create(Link(clicks=7) for _ in range(10_001))
        with self.assertNumQueries(1):
            links = prefetch_counts(Link.objects.defer("clicks"))
            self.assertEqual({link.fresh_counts["clicks"] for link in links}, {7})

    def test_sql_does_not_hide_a_wrong_mapping(self):
        with mock.patch.object(Link, "key_pattern", "wrong:<id>"), self.assertRaises(wbcache.Refused):
            Link.objects.create().add(clicks=1)

    async def test_async_views_add(self):
        article = await Article.objects.acreate()
        await article.aadd(views=1)
        self.assertEqual(cache().counts([f"shop.article:{article.pk}"], ["views"]), [{"views": 1}])

    def tearDown(self):
        with connection.cursor() as cursor:
            cursor.execute("TABLE wb.dropped")
            self.assertEqual(cursor.fetchall(), [])
