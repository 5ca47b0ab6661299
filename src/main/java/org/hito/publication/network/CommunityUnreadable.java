package org.hito.publication.network;

/** Thrown when another community's data cannot be read. The exception message is the message key of the reason. */
class CommunityUnreadable extends RuntimeException {

    private static final long serialVersionUID = 1L;

    CommunityUnreadable(String why) {
        super("publication.network.trouble." + why);
    }

    String key() {
        return String.valueOf(getMessage());
    }
}
