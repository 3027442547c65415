"""Another version of a library may lack the private members that the package observes."""

import subprocess
import sys

import pytest


@pytest.mark.parametrize(
    "member", ["_enter_gen", "_commit_gen", "_num_transactions", "_outer_transaction", "_check_connection"]
)
def test_append_and_handler_work_after_psycopg_has_renamed_a_member(url, name, rows, member):
    program = f"""if True:
        from importlib.machinery import SourceFileLoader
        def get_code(self, module, original=SourceFileLoader.get_code):
            if not module.startswith("psycopg"):
                return original(self, module)
            return compile(self.get_source(module).replace({member!r}, "_renamed"), self.path, "exec")
        SourceFileLoader.get_code = get_code

        import inorder, psycopg_pool
        with psycopg_pool.ConnectionPool({url!r}, min_size=1, open=False) as pool:
            with pool.connection() as db, db.transaction():
                inorder.append(db, {name!r}, "job.{name}.a")
            worker = inorder.Worker({url!r}, {name!r}, connect=pool.connection)

            @worker.on("job.{name}.a")
            def handle(event, db):
                db.execute("INSERT INTO {name} VALUES (1)")
                worker.stop()

            worker.run()"""
    subprocess.run([sys.executable, "-c", program], check=True, timeout=120)
    assert rows() == [1]
