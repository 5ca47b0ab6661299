package org.hito.platform.community;

import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * The community's name, logo, colour, time zone and holidays. Values that administrators set on the community page override
 * the installation's configuration. They are cached in memory because every page and date calculation reads them.
 */
@Component
public class CommunityProfile {

    public static final String NAME = "COMMUNITY_NAME";
    public static final String TERRITORY = "TERRITORY";
    public static final String LOGO = "LOGO";
    public static final String COLOUR = "COLOUR";
    public static final String PAYMENT_INSTRUCTIONS = "PAYMENT_INSTRUCTIONS";
    public static final String FIRM_HELPDESK = "FIRM_HELPDESK";
    public static final String ZONE = "TIME_ZONE";
    /** Code of the country whose holidays count, or {@link #NO_COUNTRY}. */
    public static final String HOLIDAYS = "HOLIDAYS";

    public static final String COLOMBIA = "CO";
    public static final String NO_COUNTRY = "NO_HOLIDAYS";
    public static final String DAYS_OFF = "DAYS_OFF";

    /** The default name of a community. */
    public static final String WITHOUT_NAME = "Comunidad Cluster";

    private final String configuredName;
    private final ZoneId configuredZone;
    private volatile Snapshot snapshot;

    private record Snapshot(Map<String, String> decided, ZoneId zone, DaysOff daysOff) {}

    public CommunityProfile(
            @Value("${hito.community:" + WITHOUT_NAME + "}") String name,
            @Value("${hito.zone:America/Bogota}") ZoneId zone) {
        this.configuredName = name;
        this.configuredZone = zone;
        this.snapshot = new Snapshot(Map.of(), zone, DaysOff.NONE);
    }

    /** Replaces the cached values with the administrators' settings, keyed by setting name. */
    public void hold(Map<String, String> decided) {
        snapshot = new Snapshot(
                Map.copyOf(decided),
                decided.containsKey(ZONE) ? ZoneId.of(decided.get(ZONE)) : configuredZone,
                DaysOff.read(decided.getOrDefault(DAYS_OFF, "")));
    }

    public Optional<String> decided(String setting) {
        return Optional.ofNullable(snapshot.decided.get(setting));
    }

    public String name() {
        return decided(NAME).orElse(configuredName);
    }

    /** The community's territory, or an empty string. */
    public String territory() {
        return decided(TERRITORY).orElse("");
    }

    /** The name, followed by the territory unless the name already contains it. */
    public String place() {
        String territory = territory();
        return name().toLowerCase(Locale.ROOT).contains(territory.toLowerCase(Locale.ROOT))
                ? name()
                : name() + " · " + territory;
    }

    /** The file name of the logo, or an empty string. */
    public String logo() {
        return decided(LOGO).orElse("");
    }

    /** The community's colour; empty if it uses Hito's default. */
    public Optional<Colour> colour() {
        return decided(COLOUR).flatMap(Colour::read).filter(it -> !it.equals(Colour.OF_HITO));
    }

    /** The community's colour, or Hito's default, adjusted to be readable on white. */
    public Colour onPaper() {
        return colour().orElse(Colour.OF_HITO).onLight();
    }

    /** Empty until all of the controller's details are set. */
    public Optional<DataController> controller() {
        List<String> details = DataController.SETTINGS.stream()
                .map(it -> decided(it).orElse(""))
                .toList();
        return details.contains("")
                ? Optional.empty()
                : Optional.of(new DataController(details.get(0), details.get(1), details.get(2), details.get(3)));
    }

    public ZoneId zone() {
        return snapshot.zone;
    }

    public String holidays() {
        return decided(HOLIDAYS).orElse(COLOMBIA);
    }

    /** The community's own days off, in addition to public holidays. */
    DaysOff daysOff() {
        return snapshot.daysOff;
    }

    public String configuredName() {
        return configuredName;
    }

    public ZoneId configuredZone() {
        return configuredZone;
    }
}
