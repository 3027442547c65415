/** Forward proxies for outgoing HTTP requests. */
@NullMarked
package dev.inorder.kit.proxy;

import org.jspecify.annotations.NullMarked;
