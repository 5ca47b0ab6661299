package org.hito.platform.layout;

import java.util.List;
import java.util.Optional;

/** Chooses the target of the help link in the page layout. Implemented by the module that has the help. */
public interface HelpLinks {

    /** The URL of the topic that explains the page at this path to somebody with these roles. */
    Optional<String> topicOf(String path, List<String> roles);
}
