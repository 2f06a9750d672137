// Counts with the functions of go.md: see ../README.md. An error ends the process.
package blog

import (
	"flag"
	"fmt"
	"log"
	"os"
	"testing"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func TestLoad(t *testing.T) {
	cache, err := Connect(os.Getenv("WBCACHE_URL"))
	check(err)
	for _, key := range flag.Args()[2:] {
		var article Article
		_, err := fmt.Sscanf(key, "article:%d", &article.ID)
		check(err)
		go func() {
			for {
				check(article.CountView(t.Context(), nil, cache))
				views, err := once(t.Context(), cache, "HGET", key, "views").Int64()
				check(err)
				fmt.Println(key, views)
			}
		}()
	}
	select {}
}
