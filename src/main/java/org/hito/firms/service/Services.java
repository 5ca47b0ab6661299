package org.hito.firms.service;

import java.util.List;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads the services, deliveries and exception requests of the initiatives that the current user may see. */
@Component
@LocksInitiative("SELECT initiative FROM cluster_service WHERE id = :id")
public class Services implements SubjectLoader<ClusterService> {

    /** Selects the initiative of the delivery {@code :id}. */
    public static final String INITIATIVE_OF_DELIVERY =
            "SELECT s.initiative FROM service_delivery d JOIN cluster_service s ON s.id = d.service WHERE d.id = :id";

    private static final String SERVICE = "problem.service-not-found";
    private static final String DELIVERY = "problem.delivery-not-found";
    private static final String OVERRIDE = "problem.override-not-found";

    private final ServiceTable services;
    private final DeliveryTable deliveries;
    private final ServiceOverrideTable overrides;
    private final InitiativeList initiatives;
    private final TeamAccess access;
    private final AsOfReader asOfReader;

    Services(
            ServiceTable services,
            DeliveryTable deliveries,
            ServiceOverrideTable overrides,
            InitiativeList initiatives,
            TeamAccess access,
            AsOfReader asOfReader) {
        this.services = services;
        this.deliveries = deliveries;
        this.overrides = overrides;
        this.initiatives = initiatives;
        this.access = access;
        this.asOfReader = asOfReader;
    }

    /** Null components do not filter. */
    public record Filter(
            @Nullable UUID initiative,
            @Nullable ServiceLine line,
            @Nullable Charging charging) {}

    /** Null components do not filter. */
    public record DeliveryFilter(
            @Nullable UUID initiative,
            @Nullable UUID service,
            @Nullable UUID firm,
            @Nullable ServiceLine line) {}

    /** Sorted by name. */
    public PageOf<ClusterService> page(Filter filter, @Nullable String after, int limit) {
        List<ClusterService> rows = services.page(
                new ServiceTable.Filter(visibleInitiatives(filter.initiative()), filter.line(), filter.charging()),
                Cursor.parse(after, 1),
                limit + 1);
        return PageOf.cut(rows, limit, it -> Cursor.of(it.id()));
    }

    /** The newest first. */
    public PageOf<ServiceDelivery> deliveries(DeliveryFilter filter, @Nullable String after, int limit) {
        List<ServiceDelivery> rows = deliveries.page(
                new DeliveryTable.Filter(filter.initiative(), filter.service(), filter.firm(), filter.line()),
                Cursor.parse(after, 2),
                limit + 1);
        return PageOf.cut(rows, limit, it -> Cursor.of(it.recordedAt(), it.id()));
    }

    /** The newest first. */
    public PageOf<ServiceOverride> overrides(@Nullable UUID initiative, @Nullable String after, int limit) {
        List<ServiceOverride> rows = overrides.page(visibleInitiatives(initiative), Cursor.parse(after, 2), limit + 1);
        return PageOf.cut(rows, limit, it -> Cursor.of(it.requestedAt(), it.id()));
    }

    /**
     * For the list page, by name.
     *
     * @param initiative null for all that the user sees
     */
    public SqlSource<ClusterService> source(@Nullable UUID initiative) {
        return services.source(visibleInitiatives(initiative));
    }

    /** For the page of a service, the newest first. */
    public SqlSource<ServiceDelivery> deliveriesOf(ClusterService service) {
        return deliveries.source(service.id());
    }

    public ClusterService get(UUID id) {
        return asOfReader.readExisting("cluster_service", id, () -> loadService(id));
    }

    private ClusterService loadService(UUID id) {
        ClusterService service = services.find(id).orElseThrow(() -> new NotFound(SERVICE));
        access.requireVisible(service.initiative(), SERVICE);
        return service;
    }

    public ServiceDelivery delivery(UUID id) {
        return asOfReader.readExisting("service_delivery", id, () -> loadDelivery(id));
    }

    private ServiceDelivery loadDelivery(UUID id) {
        ServiceDelivery delivery = deliveries.find(id).orElseThrow(() -> new NotFound(DELIVERY));
        access.requireVisible(delivery.initiative(), DELIVERY);
        if (delivery.price() != null && !access.readsConfidential(delivery.initiative())) {
            throw new NotFound(DELIVERY);
        }
        return delivery;
    }

    public ServiceOverride override(UUID id) {
        return asOfReader.readExisting("service_override", id, () -> loadOverride(id));
    }

    private ServiceOverride loadOverride(UUID id) {
        ServiceOverride override = overrides.find(id).orElseThrow(() -> new NotFound(OVERRIDE));
        access.requireVisible(override.initiative(), OVERRIDE);
        return override;
    }

    /** Returns a service's exception requests, newest first. The caller has checked access to the service. */
    public List<ServiceOverride> overrides(ClusterService service) {
        return overrides.ofService(service.id());
    }

    @Override
    public ClusterService find(Target target) {
        return get(target.id(SERVICE));
    }

    @Override
    public String title(ClusterService service) {
        return service.name();
    }

    @Override
    public String page(ClusterService service) {
        return "/services/" + service.id();
    }

    private List<UUID> visibleInitiatives(@Nullable UUID only) {
        return initiatives.visible().stream()
                .filter(it -> only == null || it.equals(only))
                .toList();
    }
}
