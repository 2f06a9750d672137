// Uses Netty's Redis codec at each address of the arguments, in database 2, with keys of several slots.
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.*;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.redis.*;
import java.util.*;
import java.util.concurrent.*;

public class NettyClient {
    static final BlockingQueue<String> replies = new LinkedBlockingQueue<>();

    static String text(RedisMessage message) {
        if (message instanceof ArrayRedisMessage array)
            return array.children().stream().map(NettyClient::text).toList().toString();
        if (message instanceof FullBulkStringRedisMessage string)
            return string.isNull() ? "null" : string.content().toString(UTF_8);
        if (message instanceof IntegerRedisMessage integer)
            return Long.toString(integer.value());
        return ((AbstractStringRedisMessage) message).content();
    }

    static class Connection extends ChannelInitializer<Channel> {
        protected void initChannel(Channel channel) {
            channel.pipeline().addLast(new RedisDecoder(), new RedisBulkStringAggregator(),
                new RedisArrayAggregator(), new RedisEncoder(),
                new SimpleChannelInboundHandler<RedisMessage>() {
                    protected void channelRead0(ChannelHandlerContext context, RedisMessage message) {
                        replies.add(text(message));
                    }
                });
        }
    }

    static void expect(Channel channel, String command, String wanted) throws InterruptedException {
        List<RedisMessage> words = new ArrayList<>();
        for (String word : command.split(" "))
            words.add(new FullBulkStringRedisMessage(Unpooled.copiedBuffer(word, UTF_8)));
        channel.writeAndFlush(new ArrayRedisMessage(words));
        String got = replies.poll(30, TimeUnit.SECONDS);
        if (!wanted.equals(got))
            throw new AssertionError(command + ": wanted " + wanted + ", got " + got);
    }

    public static void main(String[] addresses) throws InterruptedException {
        EventLoopGroup loop = new NioEventLoopGroup(1);
        Bootstrap client = new Bootstrap().group(loop).channel(NioSocketChannel.class)
            .handler(new Connection());
        try {
            for (String address : addresses) {
                String[] parts = address.split(":");
                Channel channel = client.connect(parts[0], Integer.parseInt(parts[1])).sync().channel();
                expect(channel, "SELECT 2", "OK");
                expect(channel, "MULTI", "OK");
                expect(channel, "SET java:a 1", "QUEUED");
                expect(channel, "INCRBY java:b 2", "QUEUED");
                expect(channel, "EXEC", "[OK, 2]");
                expect(channel, "MGET java:a java:b java:c", "[1, 2, null]");
                expect(channel, "DEL java:a java:b", "2");
            }
        } finally {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
        System.out.println("Netty's Redis codec works");
    }
}
