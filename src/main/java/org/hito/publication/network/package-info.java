/** Other communities: their addresses, their last fetched data, and the client that reads them as untrusted input. */
@NullMarked
package org.hito.publication.network;

import org.jspecify.annotations.NullMarked;
