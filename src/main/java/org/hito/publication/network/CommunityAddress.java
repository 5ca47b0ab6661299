package org.hito.publication.network;

import java.net.URI;
import java.util.Locale;
import java.util.Set;
import org.hito.platform.BadInput;
import org.jspecify.annotations.Nullable;

/** Normalises the address that an administrator enters for another community. */
final class CommunityAddress {

    private static final String DATA = "/public/community.json";
    private static final Set<String> SCHEMES = Set.of("http", "https");
    private static final int LONGEST = 300;

    private CommunityAddress() {}

    /** The address of the data of a community, of which people know the server, or its public page. */
    static String data(@Nullable String typed) {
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
