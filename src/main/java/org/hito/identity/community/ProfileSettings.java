package org.hito.identity.community;

import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.hito.identity.community.CommunitySetting.Kind;
import org.hito.identity.community.CommunitySetting.Part;
import org.hito.identity.community.CommunitySetting.SettingChoice;
import org.hito.platform.community.Colour;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.DaysOff;
import org.hito.platform.problem.BadInput;
import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;

/** Declares the settings for the community's name, territory, branding, time zone and working days. */
@Configuration(proxyBeanMethods = false)
class ProfileSettings {

    private static final int LONGEST_NAME = 80;
    private static final int MOST_DAYS = 60;

    /**
     * One time zone for each Spanish- or Portuguese-speaking country. Any other zone must be set in the installation's
     * configuration.
     */
    private static final List<String> ZONES = List.of(
            "America/Argentina/Buenos_Aires",
            "America/Asuncion",
            "America/Bogota",
            "America/Caracas",
            "America/Costa_Rica",
            "America/El_Salvador",
            "America/Guatemala",
            "America/Guayaquil",
            "America/Havana",
            "America/La_Paz",
            "America/Lima",
            "America/Managua",
            "America/Mexico_City",
            "America/Montevideo",
            "America/Panama",
            "America/Puerto_Rico",
            "America/Santiago",
            "America/Santo_Domingo",
            "America/Sao_Paulo",
            "America/Tegucigalpa",
            "Europe/Madrid",
            "UTC");

    /** The countries among those whose public holidays are known. */
    private static final List<String> COUNTRIES =
            List.of("AR", "BO", "BR", "CL", "CO", "CR", "CU", "EC", "ES", "MX", "NI", "PA", "PY", "PE", "UY", "VE");

    @Bean
    @Order(1)
    CommunitySetting communityName(CommunityProfile profile) {
        return new TextSetting(
                CommunityProfile.NAME,
                Part.WHO_WE_ARE,
                Kind.TEXT,
                profile.configuredName(),
                typed -> TextSetting.line(typed, 2, LONGEST_NAME));
    }

    @Bean
    @Order(2)
    CommunitySetting territory() {
        return new TextSetting(
                CommunityProfile.TERRITORY,
                Part.WHO_WE_ARE,
                Kind.TEXT,
                "",
                typed -> TextSetting.line(typed, 0, LONGEST_NAME));
    }

    @Bean
    @Order(3)
    CommunitySetting colour() {
        return new TextSetting(
                CommunityProfile.COLOUR,
                Part.WHO_WE_ARE,
                Kind.COLOUR,
                Colour.OF_HITO.hex(),
                typed -> Colour.read(typed.startsWith("#") ? typed : "#" + typed)
                        .orElseThrow(() -> new BadInput("problem.setting-colour"))
                        .hex());
    }

    @Bean
    @Order(4)
    CommunitySetting logo(LogoTable logos) {
        return new TextSetting(CommunityProfile.LOGO, Part.WHO_WE_ARE, Kind.PICTURE, "", typed -> {
            if (!typed.isEmpty() && logos.find(typed).isEmpty()) {
                throw new BadInput("problem.setting-logo-unknown");
            }
            return typed;
        });
    }

    @Bean
    @Order(5)
    CommunitySetting timeZone(CommunityProfile profile, Clock clock, MessageSource texts) {
        return new CommunitySetting() {

            @Override
            public String name() {
                return CommunityProfile.ZONE;
            }

            @Override
            public String configured() {
                return profile.configuredZone().getId();
            }

            @Override
            public List<SettingChoice> choices() {
                return Stream.concat(ZONES.stream(), Stream.of(configured()))
                        .distinct()
                        .map(it -> new SettingChoice(it, named(it, clock, texts)))
                        .toList();
            }

            @Override
            public Part part() {
                return Part.TIME;
            }
        };
    }

    /** Returns a label such as "Bogotá (-05:00)". A configured zone that is not in the list keeps its own name. */
    private static String named(String zone, Clock clock, MessageSource texts) {
        String city = zone.substring(zone.lastIndexOf('/') + 1);
        String offset = ZoneId.of(zone).getRules().getOffset(clock.instant()).getId();
        return texts.getMessage("community.zone." + city, null, city.replace('_', ' '), LocaleContextHolder.getLocale())
                + (offset.equals("Z") ? "" : " (" + offset + ")");
    }

    @Bean
    @Order(6)
    CommunitySetting holidays() {
        return new CommunitySetting() {

            @Override
            public String name() {
                return CommunityProfile.HOLIDAYS;
            }

            @Override
            public String configured() {
                return CommunityProfile.COLOMBIA;
            }

            @Override
            public List<SettingChoice> choices() {
                return Stream.concat(
                                COUNTRIES.stream()
                                        .map(it -> new SettingChoice(
                                                it,
                                                Locale.of("", it).getDisplayCountry(LocaleContextHolder.getLocale()))),
                                Stream.of(new SettingChoice(CommunityProfile.NO_COUNTRY, null)))
                        .toList();
            }

            @Override
            public Part part() {
                return Part.TIME;
            }
        };
    }

    @Bean
    @Order(7)
    CommunitySetting daysOff() {
        return new TextSetting(CommunityProfile.DAYS_OFF, Part.TIME, Kind.LINES, "", typed -> {
            List<String> lines = DaysOff.lines(typed);
            if (lines.size() > MOST_DAYS) {
                throw new BadInput("problem.setting-days-off", MOST_DAYS);
            }
            DaysOff.read(typed);
            return String.join("\n", lines);
        });
    }
}
