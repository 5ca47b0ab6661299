package org.hito.platform;

import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Who the community is, wherever that is shown or reckoned with. What administrators decide on its page goes before the settings
 * of the installation; it is held in memory, because every page and every date asks for it.
 */
@Component
public class CommunityProfile {

    public static final String NAME = "COMMUNITY_NAME";
    public static final String TERRITORY = "TERRITORY";
    public static final String LOGO = "LOGO";
    public static final String COLOUR = "COLOUR";
    public static final String ZONE = "TIME_ZONE";
    /** Code of the country whose holidays count, or {@link #NO_COUNTRY}. */
    public static final String HOLIDAYS = "HOLIDAYS";

    public static final String COLOMBIA = "CO";
    public static final String NO_COUNTRY = "NO_HOLIDAYS";
    public static final String DAYS_OFF = "DAYS_OFF";

    /** What it is called where nobody has said it. */
    public static final String WITHOUT_NAME = "Comunidad Cluster";

    private final String configuredName;
    private final ZoneId configuredZone;
    private volatile Held held;

    private record Held(Map<String, String> decided, ZoneId zone, DaysOff daysOff) {}

    public CommunityProfile(
            @Value("${hito.community:" + WITHOUT_NAME + "}") String name,
            @Value("${hito.zone:America/Bogota}") ZoneId zone) {
        this.configuredName = name;
        this.configuredZone = zone;
        this.held = new Held(Map.of(), zone, DaysOff.NONE);
    }

    /** Takes over all that was decided, by the name of its setting. */
    public void hold(Map<String, String> decided) {
        held = new Held(
                Map.copyOf(decided),
                decided.containsKey(ZONE) ? ZoneId.of(decided.get(ZONE)) : configuredZone,
                DaysOff.read(decided.getOrDefault(DAYS_OFF, "")));
    }

    public Optional<String> decided(String setting) {
        return Optional.ofNullable(held.decided.get(setting));
    }

    public String name() {
        return decided(NAME).orElse(configuredName);
    }

    /** Where it is at work, or nothing. */
    public String territory() {
        return decided(TERRITORY).orElse("");
    }

    /** Its name, and where it is at work unless the name says so already. */
    public String place() {
        String territory = territory();
        return name().toLowerCase(Locale.ROOT).contains(territory.toLowerCase(Locale.ROOT))
                ? name()
                : name() + " · " + territory;
    }

    /** File name of its logo, or nothing. */
    public String logo() {
        return decided(LOGO).orElse("");
    }

    /** Its colour, where it is not that of Hito. */
    public Optional<Colour> colour() {
        return decided(COLOUR).flatMap(Colour::read).filter(it -> !it.equals(Colour.OF_HITO));
    }

    /** Its colour, or that of Hito, as it can be read on white. */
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
        return held.zone;
    }

    public String holidays() {
        return decided(HOLIDAYS).orElse(COLOMBIA);
    }

    /** On which it rests while others of its country work. */
    DaysOff daysOff() {
        return held.daysOff;
    }

    public String configuredName() {
        return configuredName;
    }

    public ZoneId configuredZone() {
        return configuredZone;
    }
}
