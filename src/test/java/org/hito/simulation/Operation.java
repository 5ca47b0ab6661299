package org.hito.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One row of the simulation's table: who tries a route, on what, with which input, and how often. A variable of the route names a
 * {@link Subject}, which is chosen at random.
 *
 * <pre>{@code
 * Operation.post("/rounds/{round}/recall").by(Who.DIRECTOR).where("round", is("/status", "OPEN")).grounds().weight(3)
 * }</pre>
 */
final class Operation {

    final String route;
    final Map<String, Predicate<JsonNode>> filters = new HashMap<>();
    Who who = Who.PROFESSIONALS;
    String person = "";
    int weight = 1;
    Predicate<Attempt> condition = attempt -> true;
    Function<Attempt, @Nullable Object> input = attempt -> null;
    String offer = "";
    String creates = "";
    Predicate<Reply> acceptsConflict = reply -> true;
    boolean essential;
    boolean remedy;
    boolean repeated;

    @Nullable
    Operation next;

    private Operation(String route) {
        this.route = route;
    }

    static Operation post(String path) {
        return new Operation("POST " + path);
    }

    static Operation put(String path) {
        return new Operation("PUT " + path);
    }

    static Operation patch(String path) {
        return new Operation("PATCH " + path);
    }

    static Operation delete(String path) {
        return new Operation("DELETE " + path);
    }

    /** The default is the initiative's director or a professional. Now and then somebody else tries. */
    Operation by(Who people) {
        who = people;
        return this;
    }

    /** @param username such as {@code {voter/person}} */
    Operation by(String username) {
        person = username;
        return this;
    }

    Operation weight(int times) {
        weight = times;
        return this;
    }

    /** Limits the candidates of a subject. Now and then people choose another one. */
    Operation where(String subject, Predicate<JsonNode> filter) {
        filters.put(subject, filter);
        return this;
    }

    Operation when(Predicate<Attempt> holds) {
        condition = holds;
        return this;
    }

    Operation with(Function<Attempt, @Nullable Object> generator) {
        input = generator;
        return this;
    }

    Operation grounds() {
        return with(attempt -> Map.of("grounds", attempt.grounds()));
    }

    Operation groundsAndMaybeUntil(int leastDays, int mostDays) {
        return with(it -> it.chamber.chance(50)
                ? Map.of("grounds", it.grounds())
                : Map.of("grounds", it.grounds(), "until", it.chamber.day(it.chamber.between(leastDays, mostDays))));
    }

    /** @param form its id and query, such as {@code record-receipt?about={contribution}} */
    Operation form(String form) {
        return form(form, attempt -> Map.of());
    }

    /** @param fixed answers by key that replace the random ones */
    Operation form(String form, Function<Attempt, Map<String, ?>> fixed) {
        return with(attempt -> Map.of("data", attempt.answers("/forms/" + form, fixed.apply(attempt))));
    }

    /** The entry in the {@code may} list of the route's first subject. Hito must not offer it and then refuse this input. */
    Operation offeredAs(String command) {
        offer = command;
        return this;
    }

    /** A conflict (409) for any other reason is a fault. */
    Operation conflictsOnlyIf(Predicate<Reply> expected) {
        acceptsConflict = expected;
        return this;
    }

    /** The response is a record of this type, which people later correct or annul. */
    Operation creates(String type) {
        creates = type;
        return this;
    }

    /** After a success, the same person goes on with this operation. In its route, {@code {last/id}} is read from the response. */
    Operation then(Operation following) {
        next = following;
        return this;
    }

    /** Every seed has it switched on. */
    Operation essential() {
        essential = true;
        return this;
    }

    /** Cooperative people do this when no task moves their work on. */
    Operation remedy() {
        remedy = true;
        return this;
    }

    /** A remedy whose route names no record, so it is applied until it finds nothing to do. */
    Operation repeatedRemedy() {
        repeated = true;
        return remedy();
    }

    /** This operation and those that follow it. */
    Stream<Operation> chain() {
        return Stream.iterate(this, Objects::nonNull, it -> it.next);
    }
}
