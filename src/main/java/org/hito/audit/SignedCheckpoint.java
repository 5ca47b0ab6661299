package org.hito.audit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.Checkpoints.Signer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A parsed checkpoint file: a signed snapshot of the latest hash of the audit log's streams (hash chains). Most are
 * incremental: they list only the streams that changed since the previous checkpoint, and refer to the last full one.
 * Those in the oldest format have no list of alarms, because they were signed without verifying earlier ones.
 *
 * @param hash the SHA-256 (hex) of the statement
 */
record SignedCheckpoint(String hash, String publicKey, JsonNode statement) {

    private static final String HEADS = "heads";
    private static final String WHOLE = "whole";
    private static final String ALARMS = "alarms";
    private static final String NOTED = "noted";
    private static final String MENDED = "mended";
    private static final String SIGNED_AFTER = "signedAfter";
    private static final String SIGNERS = "signers";
    private static final String RUNNING = "running";

    /**
     * Builds the statement to sign.
     *
     * @param previous the hash of the previous checkpoint, empty for the first
     * @param whole the number of the last full checkpoint; null if this one is full
     * @param signers the instances seen so far; commits are signed from the first checkpoint that lists them
     * @param running whether the application kept running afterwards, and so may have written entries that no checkpoint
     *     covers
     */
    static TreeMap<String, Object> statement(
            long number,
            Instant at,
            String previous,
            @Nullable Long whole,
            Map<String, StreamHead> heads,
            List<AuditLogAlarm> alarms,
            List<Signer> signers,
            boolean running) {
        TreeMap<String, Object> statement = new TreeMap<>();
        statement.put("number", number);
        statement.put("at", at.toString());
        statement.put("previous", previous);
        TreeMap<String, Object> places = new TreeMap<>();
        heads.forEach((stream, head) -> places.put(stream, Map.of("seq", head.seq(), "hash", head.hash())));
        statement.put(HEADS, places);
        if (whole != null) {
            statement.put(WHOLE, whole);
        }
        statement.put(ALARMS, alarms.stream().map(SignedCheckpoint::told).toList());
        statement.put(SIGNERS, signers.stream().map(SignedCheckpoint::told).toList());
        if (running) {
            statement.put(RUNNING, true);
        }
        return statement;
    }

    private static Map<String, Object> told(AuditLogAlarm alarm) {
        Map<String, Object> fields = new TreeMap<>();
        fields.put("stream", alarm.stream());
        fields.put("seq", alarm.seq());
        fields.put("flaw", alarm.flaw().name());
        fields.put("at", alarm.at().toString());
        if (alarm.noted()) {
            fields.put(NOTED, true);
        }
        if (alarm.mended() != null) {
            fields.put(MENDED, alarm.mended().toString());
        }
        if (alarm.signedAfter() != null) {
            fields.put(SIGNED_AFTER, alarm.signedAfter());
        }
        return fields;
    }

    private static Map<String, Object> told(Signer signer) {
        return Map.of(
                "publicKey",
                signer.publicKey(),
                "at",
                signer.since().toString(),
                "stream",
                signer.stream(),
                "seq",
                signer.seq());
    }

    long number() {
        return statement.path("number").asLong();
    }

    /** The number of the last full checkpoint, which may be this one. */
    long lastFullNumber() {
        return statement.path(WHOLE).asLong(number());
    }

    boolean listsAll() {
        return !statement.has(WHOLE);
    }

    Checkpoints.Checkpoint told() {
        return new Checkpoints.Checkpoint(
                number(), Instant.parse(statement.path("at").asString()), hash);
    }

    /** Whether it was verified against the earlier checkpoints before it was signed. */
    boolean checked() {
        return statement.has(ALARMS);
    }

    /** The hash of the previous checkpoint, empty for the first. */
    String previous() {
        return statement.path("previous").asString("");
    }

    boolean follows(SignedCheckpoint before) {
        return previous().equals(before.hash);
    }

    Map<String, StreamHead> heads() {
        Map<String, StreamHead> heads = new TreeMap<>();
        statement
                .path(HEADS)
                .forEachEntry((stream, head) -> heads.put(
                        stream,
                        new StreamHead(
                                head.path("seq").asLong(), head.path("hash").asString(""))));
        return heads;
    }

    /** Number of the last entry that it lists of a stream, or 0. */
    long last(String stream) {
        return statement.path(HEADS).path(stream).path("seq").asLong(0);
    }

    /** A copy without the stream heads, which are numerous. */
    SignedCheckpoint withoutHeads() {
        ObjectNode rest = JsonNodeFactory.instance.objectNode();
        statement.forEachEntry((name, value) -> {
            if (!name.equals(HEADS)) {
                rest.set(name, value);
            }
        });
        return new SignedCheckpoint(hash, publicKey, rest);
    }

    List<AuditLogAlarm> alarms() {
        List<AuditLogAlarm> alarms = new ArrayList<>();
        statement
                .path(ALARMS)
                .forEach(it -> alarms.add(new AuditLogAlarm(
                        it.path("stream").asString(""),
                        it.path("seq").asLong(),
                        Flaw.valueOf(it.path("flaw").asString("")),
                        Instant.parse(it.path("at").asString()),
                        it.path(NOTED).asBoolean(false),
                        it.has(MENDED) ? Instant.parse(it.path(MENDED).asString()) : null,
                        it.has(SIGNED_AFTER) ? it.path(SIGNED_AFTER).asLong() : null)));
        return alarms;
    }

    /** Whether all later commits must be signed. Earlier versions of Hito did not sign commits. */
    boolean requiresSignatures() {
        return statement.has(SIGNERS);
    }

    boolean hasSameState(List<AuditLogAlarm> alarms, List<Signer> signers, boolean running) {
        return requiresSignatures() && alarms().equals(alarms) && signers().equals(signers) && leftRunning() == running;
    }

    /** Whether the application kept running after this checkpoint. Earlier versions of Hito did not record this. */
    boolean leftRunning() {
        return statement.path(RUNNING).asBoolean(false);
    }

    List<Signer> signers() {
        return statement
                .path(SIGNERS)
                .valueStream()
                .map(it -> new Signer(
                        it.path("publicKey").asString(""),
                        Instant.parse(it.path("at").asString()),
                        it.path("stream").asString(""),
                        it.path("seq").asLong()))
                .toList();
    }
}
