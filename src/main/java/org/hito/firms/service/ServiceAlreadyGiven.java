package org.hito.firms.service;

import java.time.LocalDate;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.problem.ProblemException;
import org.springframework.http.HttpStatus;

/**
 * Thrown if a firm recently received a free service in the same category, so that it cannot get another yet. Names the
 * earlier delivery.
 */
public class ServiceAlreadyGiven extends ProblemException {

    /** The earlier delivery. Only the name of its initiative is included, because the caller may have no access to it. */
    public record Earlier(UUID id, String service, ServiceLine line, LocalDate day, String firm, String initiative) {}

    private final transient Earlier earlier;

    ServiceAlreadyGiven(ServiceDelivery it, String day, int months) {
        super("problem.service-already-given", it.firm(), it.serviceName(), day, it.initiativeName(), months);
        this.earlier = new Earlier(it.id(), it.serviceName(), it.line(), it.day(), it.firm(), it.initiativeName());
    }

    @Override
    public String type() {
        return "service-already-given";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.CONFLICT;
    }

    @Override
    public Map<String, Object> members() {
        return Map.of("delivery", earlier);
    }

    public Earlier earlier() {
        return earlier;
    }
}
