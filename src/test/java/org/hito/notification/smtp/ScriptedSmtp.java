package org.hito.notification.smtp;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** An SMTP server on loopback for what GreenMail cannot do: STARTTLS and chosen replies. */
public final class ScriptedSmtp implements AutoCloseable {

    /** Represents the end of the message in {@link #replying}. */
    public static final String END_OF_DATA = ".";

    /** Represents a new connection in {@link #replying}. */
    public static final String GREETING = "greeting";

    /** A reply that closes the connection instead. */
    public static final String HANG_UP = "";

    private final ServerSocket listener;
    private final Thread thread = new Thread(this::serve, "scripted-smtp");
    private final Map<String, String> replies = new ConcurrentHashMap<>();
    private final List<String> commands = new CopyOnWriteArrayList<>();
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private volatile SSLContext tls;
    private volatile boolean implicitTls;

    /** @param port 0 for any free port */
    public ScriptedSmtp(int port) throws IOException {
        listener = new ServerSocket(port, 5, InetAddress.getByName("127.0.0.1"));
        thread.start();
    }

    public ScriptedSmtp replying(String command, String reply) {
        replies.put(command, reply);
        return this;
    }

    ScriptedSmtp offeringStartTls(SSLContext context) {
        tls = context;
        return this;
    }

    ScriptedSmtp withImplicitTls(SSLContext context) {
        tls = context;
        implicitTls = true;
        return this;
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** The verbs received, such as "plain EHLO" or "tls AUTH". */
    List<String> commands() {
        return commands;
    }

    public long signIns() {
        return commands.stream().filter(it -> it.endsWith(" AUTH")).count();
    }

    public List<String> messages() {
        return messages;
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket accepted = listener.accept();
                    Socket client = implicitTls ? encrypted(accepted) : accepted) {
                write(client, replies.getOrDefault(GREETING, "220 scripted"));
                converse(client);
            } catch (IOException e) {
                commands.add("aborted");
            }
        }
    }

    private void converse(Socket client) throws IOException {
        boolean secure = client instanceof SSLSocket;
        BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String verb = line.split(" ", 2)[0];
            commands.add((secure ? "tls " : "plain ") + verb);
            if (verb.equals("DATA")) {
                write(client, "354 go on");
                messages.add(message(in));
                verb = END_OF_DATA;
            }
            String reply = replies.getOrDefault(verb, usualReply(verb, secure));
            if (reply.equals(HANG_UP)) {
                return;
            }
            write(client, reply);
            if (verb.equals("STARTTLS")) {
                try (Socket upgraded = encrypted(client)) {
                    converse(upgraded);
                }
                return;
            }
        }
    }

    private String usualReply(String verb, boolean secure) {
        return switch (verb) {
            case "EHLO" ->
                "250-scripted\r\n" + (tls == null || secure ? "" : "250-STARTTLS\r\n") + "250 AUTH PLAIN XOAUTH2";
            case "STARTTLS" -> "220 ready";
            case "AUTH" -> "235 2.7.0 accepted";
            case "QUIT" -> "221 bye";
            default -> "250 ok";
        };
    }

    private Socket encrypted(Socket client) throws IOException {
        return tls.getSocketFactory().createSocket(client, null, true);
    }

    private static String message(BufferedReader in) throws IOException {
        StringBuilder message = new StringBuilder();
        for (String line = in.readLine(); line != null && !line.equals("."); line = in.readLine()) {
            message.append(line).append('\n');
        }
        return message.toString();
    }

    private static void write(Socket client, String reply) throws IOException {
        client.getOutputStream().write((reply + "\r\n").getBytes(StandardCharsets.US_ASCII));
        client.getOutputStream().flush();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        listener.close();
        thread.join();
    }
}
