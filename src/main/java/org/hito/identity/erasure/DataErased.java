package org.hito.identity.erasure;

/** Data of a person are gone from here: whatever was prepared before and still lies somewhere has them. */
public record DataErased() {}
