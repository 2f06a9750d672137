// Count with the lines of frameworks.md: see README.md.
package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"log"
	"os"
	"time"
)

func count(page string, pause time.Duration) {
	for {
		id := rand.Text()
		views, err := countView(context.Background(), id, page)
		for ; err != nil; views, err = countView(context.Background(), id, page) {
			log.Print(err)
			time.Sleep(100 * time.Millisecond)
		}
		fmt.Println(page, views)
		time.Sleep(pause)
	}
}

func main() {
	pause, err := time.ParseDuration(os.Args[2] + "ms")
	if err != nil {
		log.Fatal(err)
	}
	for _, page := range os.Args[3:] {
		go count(page, pause)
	}
	select {}
}
