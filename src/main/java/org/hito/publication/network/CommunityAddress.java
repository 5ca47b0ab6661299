package org.hito.publication.network;

import java.net.URI;
import java.util.Locale;
import java.util.Set;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/** Normalises the address that an administrator enters for another community. */
final class CommunityAddress {

    private static final String DATA = "/public/community.json";
    private static final Set<String> SCHEMES = Set.of("http", "https");
    private static final int LONGEST = 300;

    private CommunityAddress() {}

    /** Returns the URL of a community's JSON data, given the address of its server or public page. */
    static String dataUrl(@Nullable String typed) {
        String address = typed == null ? "" : typed.strip();
        try {
            URI uri = URI.create(address);
            String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
            boolean plain = uri.getHost() != null
                    && uri.getRawUserInfo() == null
                    && uri.getRawQuery() == null
                    && uri.getRawFragment() == null;
            if (plain && SCHEMES.contains(scheme) && address.length() <= LONGEST) {
                String path = uri.normalize().getRawPath().replaceFirst("/+$", "");
                String place = path.endsWith(DATA) ? path : path.replaceFirst("/public$", "") + DATA;
                return scheme + "://" + uri.getRawAuthority().toLowerCase(Locale.ROOT) + place;
            }
        } catch (IllegalArgumentException unreadable) {
            throw new BadInput("problem.community-address");
        }
        throw new BadInput("problem.community-address");
    }
}
