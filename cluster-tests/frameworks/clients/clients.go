// Uses go-redis and redigo at each address of the arguments, in database 2, with keys of several slots.
package main

import (
	"fmt"
	"log"
	"os"
	"time"

	redigo "github.com/gomodule/redigo/redis"
	"gopkg.in/redis.v5"
)

func expect(wanted string, got any, err error) {
	if err != nil || fmt.Sprint(got) != wanted {
		log.Panicf("wanted %s, got %v, error %v", wanted, got, err)
	}
}

func useGoRedis(address string) {
	client := redis.NewClient(&redis.Options{Addr: address, DB: 2})
	defer client.Close()
	err := client.Watch(func(tx *redis.Tx) error {
		_, err := tx.Pipelined(func(pipe *redis.Pipeline) error {
			pipe.Set("go:a", 1, time.Hour)
			pipe.IncrBy("go:b", 2)
			return nil
		})
		return err
	}, "go:a", "go:b")
	expect("<nil>", nil, err)
	values, err := client.MGet("go:a", "go:b").Result()
	expect("[1 2]", values, err)
}

func useRedigo(address string) {
	connection, err := redigo.DialURL("redis://" + address + "/2")
	expect("<nil>", nil, err)
	defer connection.Close()
	sum := redigo.NewScript(2, "return redis.call('incrby', KEYS[1], redis.call('get', KEYS[2]))")
	reply, err := sum.Do(connection, "go:a", "go:b")
	expect("3", reply, err)
	reply, err = connection.Do("DEL", "go:a", "go:b")
	expect("2", reply, err)
}

func main() {
	for _, address := range os.Args[1:] {
		useGoRedis(address)
		useRedigo(address)
	}
	fmt.Println("go-redis and redigo work")
}
